#pragma once

// Judges the open cluster in the background after each edit. Shows the verdict in the side panel and below the picture,
// marks the weak spots in the picture, and carries out the actions of the verdict's cards.

#include "gui/operate/verdict/async_drill_runner.h"
#include "verdict/judge.h"

#include <QObject>
#include <QTimer>

#include <optional>
#include <vector>

class QPushButton;

namespace halab::app {

class LabController;
class LabDrill;
class LabPage;
class VerdictView;

class LiveVerdict : public QObject {
    Q_OBJECT

public:
    LiveVerdict(LabController& controller, LabPage& page, LabDrill& drill);

    /// Sets whether an edit starts the simulation. It is off at first in a browser, where it would slow the page.
    void setAutomatic(bool isAutomatic);
    bool isAutomatic() const { return m_isAutomatic; }
    /// Returns true if the verdict is complete, and is that of the cluster as it is now.
    bool isFinished() const { return m_update.isFinished; }
    const drill::ClusterVerdict& verdict() const { return m_verdict; }
    VerdictView& view() const { return *m_view; }

Q_SIGNALS:
    void automaticChanged(bool isAutomatic);

private:
    QWidget* makeSection();
    void invalidate();
    void start();
    void show(const DrillUpdate& update);
    /// Replaces what `m_verdict` cannot say yet, because the simulation is not finished.
    void describeProgress();
    void showMarks();
    void showMarkMenu(std::size_t problem, const QPoint& globalPosition);
    void watch(std::size_t problem);
    void fix(std::size_t problem);
    void showLine(std::size_t problem);

    LabPage& m_page;
    LabDrill& m_drill;
    VerdictView* m_view = nullptr;
    QPushButton *m_simulateButton = nullptr, *m_showAllButton = nullptr;
    AsyncDrillRunner m_runner{nullptr};
    QTimer m_startTimer; ///< Coalesces the commands of one edit, and lets the picture show it first.
    int m_generation = 0; ///< Incremented by each edit, so that an input that was fetched before it is dropped.
    bool m_isAutomatic;
    bool m_isOpening = false; ///< A cluster is being opened, and has not sent its first snapshot.
    DrillUpdate m_update;
    drill::ClusterVerdict m_verdict;
    std::vector<std::optional<verdict::ProblemFix>> m_fixes; ///< For each problem of `m_verdict`.
};

} // namespace halab::app
