#pragma once

// Decides which alerts a silence mutes, by evaluating its matchers as an Alertmanager does. Checks, event patterns and
// the action `silence.expire` use it, so that none of them depends on how a student spells a matcher.

#include "base/json.h"
#include "host/trace.h"
#include "model/matcher.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class SilenceEffect {
public:
    using LabelValues = std::map<std::string, std::string>;

    /// Reads an element of /api/v2/silences. A silence with an invalid matcher mutes nothing.
    static SilenceEffect fromApi(const json::Value& silence);
    /// Reads the silence that `event` is about. For any other event, the result mutes nothing.
    static SilenceEffect fromEvent(const Event& event);

    /// Returns true if the silence mutes the alert that has exactly these labels.
    bool mutes(const LabelValues& alert) const;
    /// Returns true if the silence has matchers for the label `name`, and they let it mute alerts with this value.
    /// Matchers for other labels may restrict it further. A regular expression also selects its own text.
    bool selects(const std::string& name, const std::string& value) const;
    /// Returns true if a matcher with = or =~ has this name and this text.
    bool spells(const std::string& name, const std::string& value) const;
    /// Like spells(), but also for != and !~.
    bool mentions(const std::string& name, const std::string& value) const;

private:
    std::vector<model::Matcher> m_matchers;
};

} // namespace halab::lab
