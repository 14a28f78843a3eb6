#pragma once

// One node from near, or the cluster as a whole: what the public HTTP APIs say, what the trace tells of decisions,
// files and logs. Has a tab for each page of page_table.cpp, and keeps the one fresh that is looked at.

#include "cluster/nodes/faults.h"
#include "gui/inspector/panel/page_table.h"
#include "gui/session/inspector_page.h"

#include <QFrame>
#include <QMap>
#include <QTimer>

#include <vector>

class QLabel;
class QStackedWidget;

namespace halab::app {

class CardList;
class ConfigurationPage;
class QueryPage;
class InspectorHead;
class LabAccess;
class TabStrip;

class InspectorPanel : public QFrame {
    Q_OBJECT

public:
    explicit InspectorPanel(LabAccess& controller, QWidget* parent = nullptr);

    /// Empty: the cluster itself.
    void setNode(const QString& node);
    QString node() const { return m_node; }
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addEvents(const lab::EventBatch& events);
    /// Shows a moment of the past, in which nothing can be done; null: the newest snapshot again.
    void showPast(const PastMomentPtr& moment);
    /// The page on which the node tells of an event, where it has one.
    void showPageOf(const Event& event);
    void clear();
    void showNothing(); ///< no lab runs, and it says so
    void showTablesAlone(bool alone);
    /// It has the whole window: there is nobody who could give it more room.
    void setAlone(bool alone);
    /// It stands there only while somebody wants to see a node.
    void setClosable(bool isClosable);
    /// Of a run that is over: nothing is offered that could be done to a node.
    void setReadOnly();
    TabStrip* tabs() const { return m_tabs; }
    CardList* cards() const; ///< of the page that is shown; null where it has none
    QueryPage* expression() const;
    ConfigurationPage* configuration() const;

Q_SIGNALS:
    void menuWanted(const QString& node, const QPoint& globalPosition);
    void commandWanted(const halab::lab::LabCommand& command); ///< a verb on the node
    void momentWanted(Time at, EventId event);
    void marksWanted(const halab::app::NodeMarks& marks);
    void wideWanted(bool wide); ///< more room, at the cost of the panes beside
    void tallWanted(bool tall); ///< the whole height of the window, while an editor is open
    void closeWanted();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Page {
        const PageEntry* entry;
        InspectorPage* view;
        QWidget* place; ///< in the stack: the view, or what scrolls it
    };

    void makePages();
    void showSubject();
    void showPage(const QString& id);
    void showHeader();
    void refresh();
    void refreshSoon();
    void noteOpened();
    void say(const QString& text); ///< in the place of a page
    const lab::NodeView* view() const;
    bool showsApp() const;
    Subject subject() const; ///< an app is a target, as in the picture
    Inspected inspected() const;

    LabAccess& m_controller;
    QString m_node;
    std::vector<Page> m_pages;
    const Page* m_page = nullptr; ///< that is chosen
    QMap<Subject, QString> m_lastPage; ///< that was looked at
    lab::SnapshotPtr m_snapshot; ///< the newest
    PastMomentPtr m_past;
    explain::Deliveries m_deliveries;
    QTimer m_refresh;

    InspectorHead* m_head;
    TabStrip* m_tabs;
    QStackedWidget* m_stack;
    QLabel* m_said;
};

} // namespace halab::app
