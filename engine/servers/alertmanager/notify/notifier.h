#pragma once

// What sends: one object an integration of a receiver.

#include "alertmanager/alert.h"
#include "alertmanager/config/config.h"
#include "host/host.h"
#include "host/http/client.h"
#include "host/outbound/proxy.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace halab::alertmanager {

/// What an integration notes of its message for the next one about the group: texts by name, in the notification log.
using ReceiverData = std::map<std::string, std::string>;

/// What a message is about, beside its alerts.
struct MessageContext {
    std::string receiver;
    std::string groupKey;
    model::Labels groupLabels;
    std::string externalUrl;
    std::string reason = "unknown"; ///< why it is sent, as messages say it since 0.32
    ReceiverData known = {}; ///< what the integration noted with the group's last message
    Annotations routeLabels = {}; ///< since 0.34
};

class Notifier {
public:
    struct Answer {
        bool retry = false; ///< of an error: worth another attempt
        std::optional<Error> error;
        /// A sentence for the student about what the service said, where the original does not look at it. Changes nothing.
        std::string remark = {};
        std::optional<ReceiverData> noted = {}; ///< replaces what was known
    };
    using Done = std::function<void(Answer)>;
    /// A message as lines `field: text`.
    struct Draft {
        std::string text;
        std::string shown; ///< the same without the secrets
    };

    virtual ~Notifier() = default;
    /// The message that an attempt would send. Nobody is asked: an issue of Jira is always a new one.
    virtual Result<Draft> draft(const MessageContext& context, const Alerts& alerts) = 0;
    /// One attempt; `done` comes later, once. Dropping the handle aborts it.
    virtual Call send(const MessageContext& context, const Alerts& alerts, Duration limit, Done done) = 0;
    /// Where it sends to, for the trace: a host's name.
    virtual std::string target() const = 0;
    /// The error of an attempt that the context ended: `Post "URL": context deadline exceeded`.
    virtual std::string abortText(const std::string& contextError) const { return contextError; }
};

class Templates;

/// What notifiers work with. All of it outlives them.
struct NotifierParts {
    Host& host;
    http::Client& client;
    const Templates& templates;
    const Settings& global; ///< the configuration's `global`
    const Traits& traits; ///< of the release whose messages are sent
    outbound::ProxyEnvironment proxies = {}; ///< for who is told to take those of the environment
};

/// The notifier of an integration.
std::unique_ptr<Notifier> makeNotifier(const NotifierParts& parts, const IntegrationConfig& config);

} // namespace halab::alertmanager
