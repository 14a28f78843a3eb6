#pragma once

// A page of the inspector at work. Which pages there are, and of what, is in page_table.cpp.

#include "exercise/snapshot.h"
#include "gui/session/node_mark.h"
#include "gui/session/past_moment.h"

#include <QString>
#include <QWidget>

namespace halab::app {

/// What the inspector looks at: a node, or the cluster itself where none is chosen; as it is now, or as it was.
struct Inspected {
    QString node; ///< empty: the cluster
    const lab::NodeView* view; ///< of the node; null: the cluster
    lab::SnapshotPtr snapshot; ///< of that moment
    PastMomentPtr past; ///< null: it is live
    const explain::Deliveries& deliveries; ///< up to that moment
};

class InspectorPage : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    /// It has been opened, or is about another node now: what it shows is old. `show` follows.
    virtual void open(const Inspected&) { }
    /// Again and again while it is looked at: soon after news of the node, and at least once a second while it is live.
    virtual void show(const Inspected& what) = 0;
    /// While it is looked at live: with each snapshot, up to 25 times a second, for what counts down.
    virtual void follow(const Inspected&) { }
    /// All that happens in the lab, whether the page is looked at or not.
    virtual void add(const lab::EventBatch&) { }
    /// Another lab.
    virtual void clear() { }
    /// Of a chart and its table the table alone, and back.
    virtual void showTablesAlone(bool) { }

Q_SIGNALS:
    void changed(); ///< it has changed something in the node, and would like to be shown again
    void emptied(); ///< the button that had the focus goes
    void momentWanted(Time at, EventId event); ///< all views are to go there
    void marksWanted(const halab::app::NodeMarks& marks); ///< in the picture, while the page is looked at
};

} // namespace halab::app
