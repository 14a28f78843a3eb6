#pragma once

// The "Export…" page. It generates the files that would run a lab on real servers, tests them in a simulation (the
// trial), says what to do with them, and saves them. The lab is paused meanwhile.

#include "base/result.h"
#include "common/output/export_update.h"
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

    /// Shows the export of `input`, with the last settings of its project if it has one. If `input` holds an error,
    /// shows a message box and returns false.
    bool showDeployment(const QString& title, Result<ExportInput> input);
    /// Sets the files and folders from which the deployment was read. save() refuses to replace them.
    void setInputPaths(const std::vector<std::string>& paths) { m_inputPaths = paths; }
    /// Shows the overview, and focuses the list of export targets if that is beside it.
    void focusFirst();
    /// Asks for a folder and saves the export into it. If alerts are lost, first asks whether the user accepts that.
    /// If the input has a project and `prefersProject` is true, that is the folder.
    void chooseFolder(bool prefersProject = true);
    /// Writes the files for the current settings to `folder`, once they are generated and tried. A change of the
    /// settings or leaving the page cancels that. Shows the changes before it updates an export. Refuses a folder with
    /// only other files.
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
    /// `isComplete` is true if the files have all of the input: no alert, setting or secret was left out.
    void saved(const QString& folder, bool isComplete);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QFrame* makeTopBar();
    QWidget* makeFilesPane();
    QWidget* makeFileHeader();
    QFrame* makeStatusBar();
    /// Starts to generate the files in memory from the current settings.
    void regenerate(bool isTyped);
    void onGenerated(const Result<PreparedExport>& generated);
    void onTrialFinished(const exports::ExportResult& result);
    /// Continues a save that has waited for the files or for their trial.
    void resumeSaving();
    /// Asks which side wins where the user's edits conflict with the export, and then saves.
    void askAboutConflicts(const std::string& conflicts);
    void reviewAndWrite(const QString& folder, const ExportFolder& planned);
    /// Generates the files again if they have a side's choice that the user must be asked for again.
    void forgetConflictChoice();
    void write(const QString& folder, const ExportFolder& planned);
    void showExport();
    void showFile();
    void scrollToSelectedFile();
    void showLine(const exports::ExportedLine& line);
    void showSetting(const exports::MissingValue& value);
    void updateLayout();
    void applyTheme();

    std::shared_ptr<const ExportInput> m_input;
    PreparedExport m_prepared; ///< Of earlier settings, unless isUpToDate().
    exports::ExportResult& m_export = m_prepared.exported;
    bool m_isTried = false; ///< True if m_export is up to date, and has the result of its trial.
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
