#pragma once

// The words in which events are told: one table for the console, the window, the diary and reports. Each kind of
// host/vocabulary.h has its entry here; `{field}` stands for a field's value, and a part in [ ] is left out where one
// of its fields is empty. host/reason_words.h has the reasons.

#include "host/trace.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::lab {

/// Whom a text is about.
enum class Subject {
    Node, ///< the event's own: "prometheus-1 has stopped"
    Other, ///< which the node tells of: "prometheus-1: InstanceDown fires"
    Lab, ///< no node of it: "the link from a to b is cut"
};

struct EventWords {
    std::string_view text;
    bool isTold = false; ///< to who follows a lab: the others look good in a table only
    Subject subject = Subject::Node;
    std::string_view command = {}; ///< "stopped {node}", after "You"; empty = nobody does it on purpose
    std::string_view brief = {}; ///< in a row of its node, where there is little room: "stopped by you"
};

const std::map<std::string_view, EventWords>& eventWords();

/// An event as its entry tells it: "finds webhook down: connection refused". Empty for a kind without an entry.
std::string eventInWords(const Event& event);
/// The same in a few words, for a row of its node; empty where the story of a step (step_story.h) leaves it out.
std::string eventInBrief(const Event& event);
/// The same of what a person wants to hear of as it happens; empty for the many that only look good in a table.
/// Decisions always have a sentence, with their reason.
std::string sentenceOf(const Event& event);
/// "stopped prometheus-2", "made a silence on alertmanager-1"; nothing for what nobody did on purpose.
std::optional<std::string> commandOf(const Event& event);
/// Of a decision: "sent", "not sent", "failed".
std::string outcomeInShort(std::string_view outcome);
/// What is said of an event, as a sentence with its node in it.
std::string withNode(const Event& event, const std::string& words);

/// `app-1:8080` → `app-1`: in a lab, the node.
std::string hostOf(std::string_view instance);
/// `{}:{job="x"}` → `{job="x"}`: what people call the group.
std::string groupInWords(std::string_view groupKey);

} // namespace halab::lab
