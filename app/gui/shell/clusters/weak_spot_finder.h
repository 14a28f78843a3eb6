#pragma once

// While the switch "Weak spots" is on, drills the open cluster in the background, and shows the results in the picture
// and in the left pane. Starts again after each edit.

#include "drill/weak_spots.h"
#include "gui/operate/drill/async_drill_runner.h"

#include <QObject>
#include <QTimer>

namespace halab::app {

class LabController;
class LabDrill;
class LabPage;
class WeakSpotList;

class WeakSpotFinder : public QObject {
    Q_OBJECT

public:
    WeakSpotFinder(LabController& controller, LabPage& page, LabDrill& drill);

    /// Returns true if the results are complete, and are those of the cluster as it is now.
    bool isFinished() const { return m_update.isFinished; }
    WeakSpotList& list() const { return *m_list; }

private:
    void invalidate();
    void start();
    void show(const DrillUpdate& update);
    void showStatus();
    void showMarkMenu(std::size_t spot, const QPoint& globalPosition);
    void watch(std::size_t spot);
    void fix(std::size_t spot);
    /// Returns the repair of the files that the drill has tried with success, or nullptr.
    const rootcause::DrillRepair* triedRepairOf(const drill::WeakSpot& spot) const;
    std::optional<lab::DesignEdit> designFixOf(const drill::WeakSpot& spot) const;

    LabPage& m_page;
    LabDrill& m_drill;
    WeakSpotList* m_list;
    AsyncDrillRunner m_runner{nullptr};
    QTimer m_startTimer; ///< Coalesces the commands of one edit.
    int m_generation = 0; ///< Incremented by each edit, so that an input that was fetched before it is dropped.
    rootcause::DrillInput m_input;
    DrillUpdate m_update;
    std::vector<drill::WeakSpot> m_spots;
};

} // namespace halab::app
