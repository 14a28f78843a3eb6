#pragma once

// The inspector page with two charts about the cluster. The first shows how fast a silence or a notification log entry
// spread by gossip, compared with the expected times. The second shows the extra load when several Prometheus servers
// scrape the same targets.

#include "gui/inspector/figures/scrape_cost_tracker.h"
#include "gui/inspector/figures/spread_figure.h"
#include "gui/session/inspector_page.h"

class QComboBox;
class QPushButton;

namespace halab::app {

class CostChart;
class FigureCard;
class FigureView;
class LabAccess;
class SpreadChart;

class FiguresPage : public InspectorPage {
    Q_OBJECT

public:
    FiguresPage(LabAccess& controller, QWidget* parent);

    void show(const InspectionTarget& inspected) override;
    using QWidget::show;
    void addEvents(const lab::EventBatch& events) override;
    void clear() override;
    void setTablesOnly(bool tablesOnly) override;

    /// Returns labels for the topology view that say when each node received the charted gossip update. The result is
    /// empty unless the page is visible and a point of the chart is selected.
    NodeMarks marks() const;

    SpreadChart* spreadChart() const { return m_spreadChart; }
    FigureView* spreadTable() const { return m_spreadTable; }
    FigureView* costTable() const { return m_costTable; }

protected:
    void hideEvent(QHideEvent* event) override;

private:
    void makeSpreadCard();
    void makeCostCard();
    void showSpread(const InspectionTarget& inspected);
    void showCost(const InspectionTarget& inspected);
    void populateSelector(const std::vector<GossipSpread>& spreads, Time start);
    /// Returns the gossip update chosen in the selector, or the newest one if none matches. Returns nullptr if
    /// `spreads` is empty.
    const GossipSpread* selectedSpread(const std::vector<GossipSpread>& spreads) const;
    /// Sets the gossip update selector to "Latest silence" or "Latest log entry", to match the displayed update
    /// `shown`. Does nothing if a specific update is selected or the selector's list is open.
    void syncSelector(const GossipSpread& shown);
    /// Selects a step of the gossip chart, and shows the selection in the chart, the table and the topology view. A
    /// step is a set of nodes that received the update at about the same time. -1 clears the selection.
    void selectStep(int step);
    /// Selects a point of the gossip propagation chart, and moves all views to that point's time. `step` is the point's
    /// index. A point stands for the nodes that received the gossip update at about the same time.
    void jumpToStep(int step);
    void requestGossipSettings(const std::string& node);
    void openSilenceDialog();

    LabAccess& m_controller;
    ScrapeCostTracker m_scrapes;
    GossipSettingsByNode m_gossipSettings;
    SpreadEstimateCache m_estimates;
    SpreadFigure m_figure; ///< The figure currently shown.
    std::uint64_t m_shownSpreadId = 0;
    /// The gossip update that the user selected for the chart. Holds a GossipSpread::id, or the special value
    /// latestSilence or latestLogEntry.
    qulonglong m_selection = 0;
    ScrapeCost m_cost;
    Time m_costComputedAt = zeroTime;
    Time m_labStartedAt = zeroTime;
    bool m_isPast = false; ///< True while the page shows an earlier point in time instead of the live state.
    QString m_alertmanager; ///< A running Alertmanager on which to create silences; may be empty.
    /// Identifies what the combo box of gossip updates was last filled with: the newest update's ID and the number of
    /// updates.
    std::pair<std::uint64_t, std::size_t> m_selectorContents;

    FigureCard* m_spreadCard = nullptr;
    SpreadChart* m_spreadChart = nullptr;
    FigureView* m_spreadTable = nullptr;
    QComboBox* m_spreadSelector = nullptr;
    QPushButton* m_newSilenceButton = nullptr;
    FigureCard* m_costCard = nullptr;
    CostChart* m_costChart = nullptr;
    FigureView* m_costTable = nullptr;
};

} // namespace halab::app
