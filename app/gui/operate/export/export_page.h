#pragma once

// The "Export…" page. It previews the files that would run a lab on real servers, tests them in a simulation (the
// trial) and saves them. The lab is paused meanwhile.

#include "base/result.h"
#include "deploy/deployment.h"
#include "export/target.h"

#include <QWidget>

class QBoxLayout;
class QFrame;
class QPushButton;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class ExportSettingsForm;
class ExportSummaryView;
class ExportTrial;
class PairList;
class VerificationList;
class AnnotatedFileView;
class TabStrip;
class WrapLabel;

class ExportPage : public QWidget {
    Q_OBJECT

public:
    explicit ExportPage(QWidget* parent = nullptr);

    /// Shows the export of `deployment`. If `deployment` holds an error, shows a message box and returns false.
    bool showDeployment(const QString& title, Result<deploy::Deployment> deployment);
    /// Sets the files and folders from which the deployment was read. save() refuses to replace them.
    void setInputPaths(const std::vector<std::string>& paths) { m_inputPaths = paths; }
    /// Focuses the list of export targets, or the file view if the list is hidden.
    void focusFirst();
    /// Asks for a folder and saves the export into it. If alerts are lost, first asks whether the user accepts that.
    void chooseFolder();
    /// Writes the exported files to `folder` once the simulated test of the export has finished. Asks before replacing
    /// an older export. Refuses a folder that holds only other files.
    void save(const QString& folder);
    bool isTrialFinished() const { return !m_export.outcomes.empty(); }

    /// Returns the view of the selected file.
    AnnotatedFileView* text() const { return m_fileView; }
    ExportSettingsForm* settingsForm() const { return m_settingsForm; }
    PairList* files() const { return m_files; }

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeTopBar();
    QWidget* makeSettingsPane();
    QWidget* makeFileHeader();
    QFrame* makeStatusBar();
    /// Generates the files in memory from the current settings.
    void regenerate();
    void showSummary();
    void onTrialFinished(const exports::ExportResult& result);
    void showFile();
    void updateLayout();
    void applyTheme();

    deploy::Deployment m_deployment;
    exports::ExportResult m_export;
    exports::ReleaseChoice m_existingReleases; ///< Those of the export in the folder that was last chosen.
    std::vector<std::string> m_inputPaths;
    QString m_pendingSaveFolder; ///< The folder to save to once the simulated test of the export finishes.

    QToolButton* m_backButton = nullptr;
    ElidedLabel* m_subtitle = nullptr;
    QPushButton* m_saveButton = nullptr;
    QToolButton* m_themeButton = nullptr;
    /// The tabs that switch between the page's sections in a small window, which shows only one section at a time.
    TabStrip* m_tabs = nullptr;
    QBoxLayout* m_row = nullptr;
    QWidget* m_settingsPane = nullptr;
    ExportSettingsForm* m_settingsForm = nullptr;
    WrapLabel* m_fileCount = nullptr;
    PairList* m_files = nullptr;
    QWidget* m_fileBox = nullptr;
    ElidedLabel* m_fileName = nullptr;
    TabStrip* m_viewModeTabs = nullptr;
    AnnotatedFileView* m_fileView = nullptr;
    VerificationList* m_verificationList = nullptr;
    ExportTrial* m_trial = nullptr;
    ElidedLabel* m_statusLabel = nullptr;
    ExportSummaryView* m_summary = nullptr;
    QToolButton* m_openFolderButton = nullptr; ///< opens the folder that was saved to
};

} // namespace halab::app
