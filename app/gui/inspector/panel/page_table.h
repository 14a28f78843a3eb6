#pragma once

// The pages of the inspector. One more is an entry in page_table.cpp; tabs, the way from an event to its page, and what
// an exercise calls "opened" walk over the table.

#include "exercise/cluster_view.h"
#include "host/trace.h"

#include <QList>
#include <QString>

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

class QWidget;

namespace halab::app {

class InspectorPage;
class LabAccess;

/// A kind of node, or the cluster itself.
using Subject = std::optional<lab::NodeKind>;
constexpr Subject theCluster = std::nullopt;

struct PageEntry {
    QString id; ///< an exercise may wait until "alertmanager-1/silences" is opened
    QString title; ///< on the tab
    QString about; ///< one sentence, for who wonders
    std::vector<Subject> of; ///< what has such a page
    /// The events that it tells more of, by how their kind begins; the longest that fits counts. Gossip is named by
    /// what it carries: "gossip.silence".
    std::vector<std::string_view> events;
    std::function<InspectorPage*(LabAccess&, QWidget* parent)> make;
    int (*count)(const lab::NodeView&) = nullptr; ///< a number beside the title, where it is not 0
    bool isLarge = false; ///< a chart or an editor: scrolls as a whole, and has the room of the verbs in a low window
    /// It edits files and flags. It gets the whole height of the window. An app does not have it: that is a receiver
    /// which is only scraped, so its flags would change nothing.
    bool isEditor = false;
    QString notInPast = {}; ///< why there is nothing to see of a moment that is over; empty: there is
    enum class Where {
        Anywhere,
        Lab, ///< it changes something, or tells what only a lab knows
        Elsewhere, ///< of running servers that are only watched
    };
    Where where = Where::Anywhere;
};

/// In the order of the tabs.
const std::vector<PageEntry>& inspectorPages();
bool isPageOf(const PageEntry& page, const Subject& subject);
/// The page on which a subject tells more of what an event is about; null where it has none.
const PageEntry* pageOfEvent(const Event& event, const Subject& subject);

} // namespace halab::app
