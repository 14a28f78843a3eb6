#pragma once

// Formats events as text, from one table that the console, the GUI, the step log and reports share. Each event kind of
// host/vocabulary.h has an entry. In a template, `{field}` is replaced by the field's value, and a part in [ ] is
// omitted if any of its fields is empty. The texts of reasons are in the host module.

#include "host/trace.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::lab {

/// The grammatical subject of an event's text. It determines how the node's name is prefixed.
enum class EventSubject {
    Node, ///< The subject of the sentence is the node on which the event occurred: "prometheus-1 has stopped".
    /// The subject of the event's sentence is something that the node reports on, such as an alert: "prometheus-1:
    /// InstanceDown fires".
    Other,
    Lab, ///< The event's text is about no particular node, as in "the link from a to b is cut".
};

/// The untranslated text templates for one kind of event.
struct EventTemplates {
    std::string_view text;
    /// True if the event is shown live while a lab runs; others appear only in the event table.
    bool isNotable = false;
    EventSubject subject = EventSubject::Node;
    /// The template that completes a sentence starting with "You", e.g. "stopped {node}". Empty if the event is never a
    /// deliberate action.
    std::string_view command = {};
    /// Short form for the node's row in the run's timeline (step_timeline.h), e.g. "stopped by you".
    std::string_view brief = {};
};

const std::map<std::string_view, EventTemplates>& eventTemplates();

/// Formats `event` without its node's name, e.g. "finds webhook down: connection refused". Returns an empty string if
/// eventTemplates() has no text for this kind of event.
std::string formatEventText(const Event& event);
/// Returns a short label for `event`, shown in its node's row of the step timeline (step_timeline.h). Returns an empty
/// string if the timeline omits this kind of event.
std::string formatEventBrief(const Event& event);
/// Returns a description of `event` for live display, without the node's name. Returns an empty string for routine
/// events. A notification decision always gets a description, which includes its reason.
std::string formatNotableEvent(const Event& event);
/// Describes a deliberate action, e.g. "stopped prometheus-2". Returns std::nullopt for any other event.
std::optional<std::string> formatEventAsCommand(const Event& event);
/// Formats the outcome of a decision as "sent", "not sent" or "failed".
std::string formatOutcomeBrief(std::string_view outcome);
/// Prefixes `text`, a description of `event`, with the name of the event's node. Depending on the event's kind, the
/// result is "<node> <text>", "<node>: <text>", or just `text` (see EventSubject).
std::string prefixWithNode(const Event& event, const std::string& text);
/// Describes `event` with its node, e.g. "alertmanager-1 notifies webhook". For a message, leaves out the details.
std::string describeEvent(const Event& event);

/// Formats a log event without its time and level, as "component: message key=value".
std::string formatLogMessage(const Event& event);

/// Strips the port: `app-1:8080` → `app-1`. In a lab, that is the node's name.
std::string hostOf(std::string_view instance);

} // namespace halab::lab
