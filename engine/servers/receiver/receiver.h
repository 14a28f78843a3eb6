#pragma once

// A webhook that stores what it gets and shows it: the lab's picture of a pager. It also plays the services of
// the other integrations (services.h), mail included (mail.h).
//
// POST or PUT to any path takes an Alertmanager's notification (or any JSON, or a form); GET /api/notifications lists them as JSON;
// GET / is a small page; GET /-/healthy. Bounded: the newest 1000.

#include "base/flags.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>
#include <optional>
#include <string>

namespace halab::receiver {

struct Options {
    std::string webListenAddress = "127.0.0.1:8080"; ///< in a lab ":8080"
    std::string mailListenAddress{}; ///< ":2525"; empty = it takes no mail
    std::string logLevel = "info", logFormat = "logfmt";
    Duration answerDelay{};    ///< a pager that is slow
    long long answerStatus = 0; ///< a pager that refuses; 0 = what the service says. What it refuses it has not received
};

/// How it answers; where it listens is its owner's business.
void bindFlags(Flags& flags, Options& options);

std::unique_ptr<Node> makeReceiver(Host& host, Options options);
/// Changes how a running receiver answers; nothing = as before. Other nodes stay as they are.
void setAnswers(Node& node, std::optional<Duration> delay, std::optional<int> status);

} // namespace halab::receiver
