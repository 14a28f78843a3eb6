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
class LinkController;
class RunFiles;
class RunningClusters;
class Teaching;
class WindowPages;

/// The application's main window. It creates and connects the pages and the controllers of the individual features.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    /// `labsFolder` is the directory with the built-in labs.
    explicit MainWindow(const QString& labsFolder, QWidget* parent = nullptr);
    ~MainWindow() override;

    LabController& controller() const { return *m_controller; } ///< Returns the controller of the running lab.
    WindowPages& pages() const { return *m_pages; }
    LabOpener& labOpener() const { return *m_labs; }
    RunFiles& runFiles() const { return *m_runs; } ///< Returns the handler for recordings and reports.
    /// Returns the controller of the page that explains notifications.
    Explainer& explainer() const { return *m_explainer; }
    /// Returns the controller for watching live clusters.
    RunningClusters& runningClusters() const { return *m_runningClusters; }
    LabExport& labExport() const { return *m_export; }
    LabDrill& drill() const { return *m_drill; }
    FileOpener& fileOpener() const { return *m_files; }
    LinkController& links() const { return *m_links; }
    Teaching& teaching() const { return *m_teaching; }

    // Convenience wrappers around the objects above.
    LabPage* labPage() const;
    HomePage* homePage() const;
    bool isInLab() const;
    void openLab(const QString& labId, const QString& timing, double speed = 1);
    void openFolder(const QString& folder, const QString& timing, double speed = 1);
    void goHome();
    /// Takes the keyboard focus from the embedding web page. `isForward` is true for Tab and false for Shift+Tab.
    void takeKeyboardFocus(bool isForward);

protected:
    bool event(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    void updateMinimumSize();

    LabController* m_controller = nullptr;
    WindowPages* m_pages = nullptr;
    LabOpener* m_labs = nullptr;
    RunFiles* m_runs = nullptr;
    Explainer* m_explainer = nullptr;
    RunningClusters* m_runningClusters = nullptr;
    LabExport* m_export = nullptr;
    LabDrill* m_drill = nullptr;
    FileOpener* m_files = nullptr;
    Teaching* m_teaching = nullptr;
    LinkController* m_links = nullptr;
};

} // namespace halab::app
