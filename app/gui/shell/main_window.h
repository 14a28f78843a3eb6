#pragma once

#include <QMainWindow>

namespace halab::app {

class Explainer;
class FileOpener;
class HomePage;
class LabController;
class LabDrill;
class LabExport;
class LabOpener;
class LabPage;
class Links;
class RunFiles;
class RunningClusters;
class Teaching;
class WindowPages;

/// The window: it puts its parts together, and each of them does one thing.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    /// `labsFolder` holds the labs.
    explicit MainWindow(const QString& labsFolder, QWidget* parent = nullptr);
    ~MainWindow() override;

    LabController& controller() const { return *m_controller; } ///< the lab that runs
    WindowPages& pages() const { return *m_pages; }
    LabOpener& labs() const { return *m_labs; } ///< exercises, labs from elsewhere, clusters of one's own
    RunFiles& runs() const { return *m_runs; } ///< recordings and reports
    Explainer& explainer() const { return *m_explainer; } ///< why notifications came
    RunningClusters& running() const { return *m_running; } ///< that are only watched
    LabExport& exporting() const { return *m_export; }
    LabDrill& drill() const { return *m_drill; }
    FileOpener& files() const { return *m_files; }
    Links& links() const { return *m_links; }
    Teaching& teaching() const { return *m_teaching; }

    // In short, of the above.
    LabPage* labPage() const;
    HomePage* homePage() const;
    bool isInLab() const;
    void openLab(const QString& labId, const QString& timing, double speed = 1);
    void openFolder(const QString& folder, const QString& timing, double speed = 1);
    void goHome();
    void takeKeyboard(bool isForward); ///< from the page around a frame, by Tab or by Shift+Tab

protected:
    bool event(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void fitMinimum();

    LabController* m_controller = nullptr;
    WindowPages* m_pages = nullptr;
    LabOpener* m_labs = nullptr;
    RunFiles* m_runs = nullptr;
    Explainer* m_explainer = nullptr;
    RunningClusters* m_running = nullptr;
    LabExport* m_export = nullptr;
    LabDrill* m_drill = nullptr;
    FileOpener* m_files = nullptr;
    Teaching* m_teaching = nullptr;
    Links* m_links = nullptr;
};

} // namespace halab::app
