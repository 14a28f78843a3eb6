// Which notifier an integration gets.

#include "alertmanager/notify/email.h"
#include "alertmanager/notify/integrations/integrations.h"

#include <map>

namespace halab::alertmanager {

std::unique_ptr<Notifier> makeNotifier(const NotifierParts& parts, const IntegrationConfig& config)
{
    using Make = std::unique_ptr<Notifier> (*)(const NotifierParts&, const IntegrationConfig&);
    static const std::map<std::string, Make> kinds{
        {"discord", makeDiscord},
        {"email", makeEmail},
        {"incidentio", makeIncidentio},
        {"jira", makeJira},
        {"mattermost", makeMattermost},
        {"msteams", makeMsteams},
        {"msteamsv2", makeMsteamsV2},
        {"opsgenie", makeOpsgenie},
        {"pagerduty", makePagerduty},
        {"pushover", makePushover},
        {"rocketchat", makeRocketchat},
        {"slack", makeSlack},
        {"sns", makeSns},
        {"telegram", makeTelegram},
        {"victorops", makeVictorops},
        {"webex", makeWebex},
        {"webhook", makeWebhook},
        {"wechat", makeWechat},
    };
    return kinds.at(config.type)(parts, config);
}

} // namespace halab::alertmanager
