#pragma once

// The page that compares a lab's runs. It shows all runs on one time axis. For two of the runs, it shows the point of
// divergence and lists the differences. It uses standard tables, so keyboards and screen readers work as with any
// table.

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
struct LabRunBranch;

class RunsPage : public QWidget {
    Q_OBJECT

public:
    explicit RunsPage(Runs& runs, QWidget* parent = nullptr);

    /// Returns the widget with the buttons that show, rename and delete a run.
    QWidget* tools() const { return m_tools; }
    QTableWidget* runTable() const { return m_runTable; }
    QTableWidget* differenceTable() const { return m_differenceTable; }
    /// Sets whether the lab is simulated. Only a simulated lab can have several runs, because only it can branch off
    /// from an earlier point in time.
    void setSimulated(bool simulated);
    void selectRun(int run);
    int selectedRun() const;

Q_SIGNALS:
    void showRunRequested(int run);
    void simulatedWorldRequested();
    void seekRequested(halab::Time at); ///< Asks to show the time `at` of the current run.

protected:
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void makeTools();
    void makeTables();
    void rebuildRunTable();
    void updateLanes();
    void updateDifferences();
    const LabRunBranch* comparedWhatIf() const;
    void showRestoreStatus();
    void updateButtons();
    void fitColumns();

    Runs& m_runs;
    QStackedWidget* m_pages;
    WrapLabel* m_singleRunLabel = nullptr; ///< Explains why there is nothing to compare.
    QPushButton* m_runSimulatedButton = nullptr;
    WrapLabel* m_summaryLabel = nullptr;
    QBoxLayout* m_tablesLayout = nullptr;
    QTableWidget* m_runTable = nullptr;
    QTableWidget* m_differenceTable = nullptr;
    QWidget* m_tools = nullptr;
    QPushButton* m_showButton = nullptr;
    QToolButton* m_renameButton = nullptr;
    QToolButton* m_removeButton = nullptr;
    QTimer* m_refreshTimer; ///< Limits how often the comparison is updated while a run advances.
    bool m_isSimulated = false, m_isPopulatingTable = false;
};

} // namespace halab::app
