#pragma once

// The cluster in figures: how news spread among the Alertmanagers, beside what theory expects of them, and what it
// costs that several Prometheus servers read the same targets.

#include "gui/inspector/figures/scrape_fold.h"
#include "gui/inspector/figures/spread_figure.h"
#include "gui/inspector/figures/spread_fold.h"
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

    void show(const Inspected& what) override;
    using QWidget::show;
    void add(const lab::EventBatch& events) override;
    void clear() override;
    void showTablesAlone(bool alone) override;

    /// What the picture says of the nodes while a step is marked: when each heard.
    NodeMarks marks() const;

    SpreadChart* spreadChart() const { return m_spreadChart; }
    FigureView* spreadTable() const { return m_spreadTable; }
    FigureView* costTable() const { return m_costTable; }

protected:
    void hideEvent(QHideEvent* event) override;

private:
    void makeSpreadCard();
    void makeCostCard();
    void showSpread(const Inspected& what);
    void showCost(const Inspected& what);
    /// Those that were made by then, the newest first.
    std::vector<const Spread*> spreadsUntil(Time moment) const;
    void fillChoice(const std::vector<const Spread*>& spreads, Time start);
    const Spread* chosen(const std::vector<const Spread*>& spreads) const;
    void nameChoice(const Spread& shown);
    void markStep(int step); ///< in chart, table and picture; −1: none
    void openStep(int step);
    void learnGossip(const std::string& node);
    void makeSilence();

    LabAccess& m_controller;
    SpreadFold m_spreads;
    ScrapeFold m_scrapes;
    GossipMembers m_gossip;
    SpreadTheories m_theories;
    SpreadFigure m_figure; ///< the one that is shown
    std::uint64_t m_shown = 0; ///< its spread's number
    qulonglong m_wanted = 0; ///< what was chosen
    ScrapeCost m_cost;
    Time m_costAt = zeroTime;
    Time m_startedAt = zeroTime;
    bool m_isPast = false; ///< what is shown
    QString m_alertmanager; ///< one that runs: a silence can be made there
    std::pair<std::uint64_t, std::size_t> m_offered; ///< the newest of the choice, and how many there are

    FigureCard* m_spreadCard = nullptr;
    SpreadChart* m_spreadChart = nullptr;
    FigureView* m_spreadTable = nullptr;
    QComboBox* m_choice = nullptr;
    QPushButton* m_newSilence = nullptr;
    FigureCard* m_costCard = nullptr;
    CostChart* m_costChart = nullptr;
    FigureView* m_costTable = nullptr;
};

} // namespace halab::app
