#pragma once

// The pane that inspects one node or the whole cluster: API data, decisions from the trace, configuration and logs. It
// has a tab for each applicable page in page_table.cpp, and refreshes the visible one.

#include "cluster/nodes/faults.h"
#include "gui/inspector/panel/page_table.h"
#include "gui/session/inspector_page.h"
#include "tracking/alerting_model.h"

#include <QFrame>
#include <QMap>
#include <QTimer>

#include <vector>

class QBoxLayout;
class QLabel;
class QStackedWidget;

namespace halab::app {

class CardList;
class ConfigurationPage;
class QueryPage;
class InspectorHeader;
class LabAccess;
class TabStrip;

class InspectorPanel : public QFrame {
    Q_OBJECT

public:
    explicit InspectorPanel(LabAccess& controller, QWidget* parent = nullptr);

    /// Must be called before the first snapshot. `model` gets each event before addEvents() does.
    void setModel(const tracking::AlertingModel& model) { m_model = &model; }
    /// Selects the node to inspect. An empty name selects the whole cluster.
    void setNode(const QString& node);
    QString node() const { return m_node; }
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addEvents(const lab::EventBatch& events);
    /// Shows a past moment, read-only. nullptr returns to the latest snapshot.
    void showPast(const PastMomentPtr& moment);
    /// Switches to the page with details about `event`, if the inspected node has one.
    void showPageOf(const Event& event);
    /// Sets the page that opens for a node, until the user chooses another. Forgets the user's earlier choices, because
    /// an editor left open would shrink the picture of the next step.
    void setStage(const lab::StepStage& stage);
    /// Sets whether a node that has the page of the stage offers no other page.
    void setStagePageOnly(bool isOnlyPage);
    void clear();
    void showNoLab(); ///< Clears the panel and shows that no lab is running.
    /// Hides the charts on all pages, leaving their tables.
    void setTablesOnly(bool tablesOnly);
    /// Returns the tabs of the pages. The owner places them in a layout.
    TabStrip* tabs() const { return m_tabs; }
    InspectorHeader* header() const { return m_header; }
    CardList* cards() const; ///< Returns the current page's card list, or nullptr if it has none.
    QueryPage* queryPage() const;
    ConfigurationPage* configurationPage() const;

Q_SIGNALS:
    void menuRequested(const QString& node, const QPoint& globalPosition);
    /// Asks all views to jump to a past moment.
    void seekRequested(Time at, EventId event);
    /// Asks the topology view to show these labels on its nodes.
    void nodeMarksRequested(const halab::app::NodeMarks& marks);
    /// Emitted when another page opens. `heightEm` is InspectorPageEntry::heightEm. `isLiveOnly` is true if the page
    /// cannot show the past.
    void pageChanged(double heightEm, bool isLiveOnly);
    void closeRequested();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Page {
        const InspectorPageEntry* entry;
        InspectorPage* view;
        QWidget* container; ///< The widget in the stack: `view` or its scroll area.
    };

    void makePages();
    /// Rebuilds the tabs for the inspected node or cluster. Opens the page that the user last viewed for this kind of
    /// node, or for the cluster.
    void showSubject();
    void showPage(const QString& id);
    /// Returns the ID of the page that the step names for the inspected node, or an empty string.
    QString stagePage() const;
    void showHeader();
    void refresh();
    void refreshSoon();
    void reportPageOpened();
    void showMessage(const QString& text); ///< Shows `text` instead of a page.
    /// Returns the inspected node in the displayed snapshot, or nullptr.
    const lab::NodeView* nodeView() const;
    /// Returns true if the inspected node is an app: a node of the receiver kind that serves only as a scrape target.
    bool showsApp() const;
    /// Returns the kind of the inspected node, or clusterSubject if there is no such node. A receiver node that is only
    /// scraped (an app) counts as a scrape target, as in the topology view.
    InspectorSubject subject() const;
    InspectionTarget inspected() const;

    LabAccess& m_controller;
    QString m_node;
    std::vector<Page> m_pages;
    const Page* m_currentPage = nullptr;
    /// The ID of the inspector page that was last viewed, for each node kind and for the whole cluster.
    QMap<InspectorSubject, QString> m_lastPage;
    lab::StepStage m_stage;
    bool m_isStagePageOnly = false;
    lab::SnapshotPtr m_snapshot; ///< The latest snapshot.
    /// The lab's state at the earlier point in time that is being shown. nullptr while the live state is shown.
    PastMomentPtr m_past;
    const tracking::AlertingModel* m_model = nullptr;
    QTimer m_refreshTimer;

    QBoxLayout* m_layout;
    InspectorHeader* m_header;
    TabStrip* m_tabs;
    QStackedWidget* m_stack;
    QLabel* m_messageLabel;
};

} // namespace halab::app
