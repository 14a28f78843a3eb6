#pragma once

// The "Export…" page. It generates the files that would run a lab on real servers, tests them in a simulation (the
// trial), says what to do with them, and saves them. The lab is paused meanwhile.

#include "base/result.h"
#include "common/output/export_folder.h"
#include "deploy/deployment.h"
#include "export/target.h"

#include <QWidget>

#include <functional>
#include <memory>

class QBoxLayout;
class QFrame;
class QPushButton;
class QScrollArea;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class ExportGenerator;
class ExportOverview;
class ExportSettingsForm;
class ExportTrial;
class PairList;
class AnnotatedFileView;
class TabStrip;

class ExportPage : public QWidget {
    Q_OBJECT

public:
    explicit ExportPage(QWidget* parent = nullptr);

    /// Shows the export of `deployment`. If `deployment` holds an error, shows a message box and returns false.
    /// `designFiles` are as in ExportOptions. `project` is the export that holds this design, if there is one. It is
    /// then updated with its last settings.
    bool showDeployment(const QString& title, Result<deploy::Deployment> deployment,
        std::map<std::string, std::string> designFiles = {}, const std::string& project = {});
    /// Sets the files and folders from which the deployment was read. save() refuses to replace them.
    void setInputPaths(const std::vector<std::string>& paths) { m_inputPaths = paths; }
    /// Shows the overview, and focuses the list of export targets if that is beside it.
    void focusFirst();
    /// Asks for a folder and saves the export into it. If alerts are lost, first asks whether the user accepts that.
    /// If the design was opened from an export and `prefersProject` is true, saves to that export without asking.
    void chooseFolder(bool prefersProject = true);
    /// Writes the files for the current settings to `folder`, once they are generated and tried. A change of the
    /// settings before then cancels it. Asks before replacing an older export. Refuses a folder with only other files.
    void save(const QString& folder);
    /// Returns true if the page shows the result of the current settings.
    bool isUpToDate() const;
    bool isTrialFinished() const { return m_isTried; }

    /// Returns the view of the selected file.
    AnnotatedFileView* text() const { return m_fileView; }
    ExportSettingsForm* settingsForm() const { return m_settingsForm; }
    PairList* files() const { return m_files; }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    /// Emitted when the export has been saved with a design that has lost no secret. `labFolder` holds it.
    void designStored(const QString& labFolder);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeTopBar();
    QWidget* makeFilesPane();
    QWidget* makeFileHeader();
    QFrame* makeStatusBar();
    /// Starts to generate the files in memory from the current settings.
    void regenerate(bool isTyped);
    void onGenerated(const Result<exports::ExportResult>& generated);
    void onTrialFinished(const exports::ExportResult& result);
    /// Continues a save that has waited for the files or for their trial.
    void resumeSaving();
    /// Asks which side wins if the user's edits conflict with the export, and then saves. Returns true if it has asked.
    bool askAboutConflicts();
    void write(const QString& folder, bool mayReplace);
    void showExport();
    void showFile();
    void scrollToSelectedFile();
    void showLine(const exports::ExportedLine& line);
    void showSetting(const exports::MissingValue& value);
    void updateLayout();
    void applyTheme();

    std::shared_ptr<const deploy::Deployment> m_deployment;
    exports::ExportResult m_export; ///< Of earlier settings, unless isUpToDate().
    bool m_isTried = false; ///< True if m_export is up to date, and has the result of its trial.
    std::map<std::string, std::string> m_designFiles;
    std::string m_project;
    ExportDestination m_destination; ///< The earlier export with which the files are merged. Its folder may be empty.
    std::vector<std::string> m_inputPaths;
    std::function<void()> m_pendingSave; ///< See resumeSaving().
    ExportGenerator* m_generator = nullptr;

    QToolButton* m_backButton = nullptr;
    ElidedLabel* m_subtitle = nullptr;
    QPushButton* m_saveButton = nullptr;
    QPushButton* m_elsewhereButton = nullptr; ///< Saves a project's export to another folder.
    QToolButton* m_themeButton = nullptr;
    /// Switches between the overview and the files. In a narrow window, the settings have a tab, too.
    TabStrip* m_tabs = nullptr;
    QScrollArea* m_settingsPane = nullptr;
    ExportSettingsForm* m_settingsForm = nullptr;
    ExportOverview* m_overview = nullptr;
    QWidget* m_filesPane = nullptr;
    QBoxLayout* m_filesRow = nullptr;
    QScrollArea* m_fileListPane = nullptr;
    PairList* m_files = nullptr;
    ElidedLabel* m_fileName = nullptr;
    TabStrip* m_viewModeTabs = nullptr;
    AnnotatedFileView* m_fileView = nullptr;
    ExportTrial* m_trial = nullptr;
    ElidedLabel* m_statusLabel = nullptr;
    QToolButton* m_openFolderButton = nullptr; ///< opens the folder that was saved to
};

} // namespace halab::app
