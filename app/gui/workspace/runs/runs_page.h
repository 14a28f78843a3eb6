#pragma once

// The page that shows a lab's runs on one time axis, when two of them first differ, and the differences that follow. It
// uses standard tables, so keyboards and screen readers work as with any table.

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

    /// Returns the widget with the buttons that show, rename and delete a run.
    QWidget* tools() const { return m_tools; }
    QTableWidget* table() const { return m_table; }
    QTableWidget* differences() const { return m_differences; }
    /// Sets whether the lab is simulated. Only a simulated lab can change its past, and so have several runs.
    void setSimulated(bool simulated);
    void select(int run);
    int selected() const;

Q_SIGNALS:
    void runWanted(int run);
    void worldWanted();
    void momentWanted(halab::Time at); ///< Asks to show the time `at` of the current run.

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
    WrapLabel* m_alone = nullptr; ///< Explains why there is nothing to compare.
    QPushButton* m_world = nullptr;
    WrapLabel* m_sentence = nullptr;
    QBoxLayout* m_sides = nullptr;
    QTableWidget* m_table = nullptr;
    QTableWidget* m_differences = nullptr;
    QWidget* m_tools = nullptr;
    QPushButton* m_show = nullptr;
    QToolButton* m_rename = nullptr;
    QToolButton* m_remove = nullptr;
    QTimer* m_soon; ///< Limits how often the comparison is updated while a run advances.
    bool m_isSimulated = false, m_isFilling = false;
};

} // namespace halab::app
