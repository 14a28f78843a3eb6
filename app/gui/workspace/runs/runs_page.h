#pragma once

// The runs of a lab beside each other on one axis of time, the first moment in which two of them differ, and what came
// of it. The rows are a table: the keyboard and screen readers have it as they have every table.

#include "base/time.h"

#include <QWidget>

class QBoxLayout;
class QPushButton;
class QStackedWidget;
class QTableWidget;
class QTimer;
class QToolButton;

namespace halab::app {

class Runs;
class WrapLabel;
struct Run;

class RunsPage : public QWidget {
    Q_OBJECT

public:
    explicit RunsPage(Runs& runs, QWidget* parent = nullptr);

    QWidget* tools() const { return m_tools; }
    QTableWidget* table() const { return m_table; }
    QTableWidget* differences() const { return m_differences; }
    /// Only a simulated lab has a past that can be changed.
    void setSimulated(bool simulated);
    void select(int run);
    int selected() const;

Q_SIGNALS:
    void runWanted(int run);
    void worldWanted();
    void momentWanted(halab::Time at); ///< of the current run

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void makeTools();
    void makeTables();
    void showRuns();
    void showLanes();
    void showDifferences();
    const Run* trialShown() const;
    void showWhoIsMissing();
    void showButtons();
    void fitColumns();

    Runs& m_runs;
    QStackedWidget* m_pages;
    WrapLabel* m_alone = nullptr; ///< why there is nothing to compare
    QPushButton* m_world = nullptr;
    WrapLabel* m_sentence = nullptr;
    QBoxLayout* m_sides = nullptr;
    QTableWidget* m_table = nullptr;
    QTableWidget* m_differences = nullptr;
    QWidget* m_tools = nullptr;
    QPushButton* m_show = nullptr;
    QToolButton* m_rename = nullptr;
    QToolButton* m_remove = nullptr;
    QTimer* m_soon; ///< a run that grows is compared now and then
    bool m_isSimulated = false, m_isFilling = false;
};

} // namespace halab::app
