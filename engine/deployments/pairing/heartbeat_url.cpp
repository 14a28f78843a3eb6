#include "pairing/heartbeat_url.h"

#include "export/configuration/pair_needs.h"
#include "pairing/rollout/rollout.h"
#include "redact/redactor.h"

#include <utility>

namespace halab::pairing {

Result<HeartbeatAddress> provideHeartbeatUrl(PairPlatform& platform, const std::string& reason)
{
    PairDraft& draft = platform.draft();
    const std::string& url = draft.options().heartbeatUrl;
    if (!redact::isSecretWebhookUrl(url))
        return HeartbeatAddress{"url", url};
    const auto readsUrlFiles =
        exports::hasFeature(*draft.first(ServerKind::Alertmanager).server, exports::PairFeature::WebhookUrlFile);
    if (readsUrlFiles == deploy::Tristate::No)
        return refuse(I18n::tr("The URL is a secret, and Alertmanager reads it from a file only since release 0.26."));
    if (readsUrlFiles == deploy::Tristate::Unknown)
        draft.result().rollout.push_back(
            {.text = I18n::tr("Go on only if this shows release 0.26 or later. An older Alertmanager cannot read the "
                              "heartbeat's URL from a file, and would not start."),
                .actions = {makeAmtoolAction(platform, {"--version"})}});
    auto mount = platform.mountSecret(heartbeatUrlFileName, reason);
    HALAB_TRY(mount);
    draft.result().secretFiles[mount->file] = url;
    mount->actions.insert(mount->actions.begin(), action::AskForSecret{mount->file});
    draft.result().rollout.push_back(
        {.text = I18n::tr("Store the heartbeat's URL, which is in no file that you commit. If the first command waits, "
                          "type the URL."),
            .actions = std::move(mount->actions)});
    return HeartbeatAddress{"url_file", mount->path};
}

} // namespace halab::pairing
