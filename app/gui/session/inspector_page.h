#pragma once

// Base class of the inspector's pages. page_table.cpp defines which pages exist for which kind of node.

#include "exercise/snapshot.h"
#include "gui/session/node_mark.h"
#include "gui/session/past_moment.h"
#include "tracking/gossip_history.h"

#include <QString>
#include <QWidget>

namespace halab::app {

/// What the inspector shows: the selected node, or the cluster if no node is selected, either live or at a past moment.
struct InspectionTarget {
    QString node; ///< The name of the inspected node. Empty if the whole cluster is inspected.
    const lab::NodeView* view; ///< State of the node; nullptr for the cluster.
    lab::SnapshotPtr snapshot; ///< Lab state at the inspected moment.
    PastMomentPtr past; ///< The past point of the run that is being inspected, or nullptr in the live view.
    const tracking::DeliveryTracker& deliveries; ///< Notification deliveries up to the inspected moment.
    const tracking::GossipHistory& gossip; ///< Of the whole run.
};

/// One tab of the inspector. The inspector drives it through the virtual functions.
class InspectorPage : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    /// Called when the page is opened or switches to another node, which makes its content stale. show() is called
    /// next.
    virtual void open(const InspectionTarget&) { }
    /// Updates the content. Called repeatedly while the page is visible: shortly after the node changes, and at least
    /// once a second in the live view.
    virtual void show(const InspectionTarget& target) = 0;
    /// Called with each live snapshot while the page is visible, up to 25 times a second. Meant for countdowns.
    virtual void onSnapshot(const InspectionTarget&) { }
    /// Called with every batch of lab events, even while the page is hidden.
    virtual void addEvents(const lab::EventBatch&) { }
    /// Discards the page's state. Called when another lab is opened.
    virtual void clear() { }
    /// Sets whether a page that has both a chart and a table shows only the table.
    virtual void setTablesOnly(bool) { }

Q_SIGNALS:
    void changed(); ///< Emitted after the page has modified the inspected node, to request a refresh.
    void focusedButtonRemoved(); ///< The button that had the keyboard focus is about to disappear.
    void seekRequested(Time at, EventId event); ///< Asks all views to jump to this time and event.
    /// Asks the topology view to show `marks` while this page is visible.
    void nodeMarksRequested(const halab::app::NodeMarks& marks);
};

} // namespace halab::app
