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
class ExportQuestions;
class ExportTrial;
class PairList;
class ProofList;
class ReasonedText;
class TabStrip;
class WrapLabel;

class ExportPage : public QWidget {
    Q_OBJECT

public:
    explicit ExportPage(QWidget* parent = nullptr);

    /// Shows the export of `deployment`. If that is an error, shows it to the user and returns false.
    bool begin(const QString& title, Result<deploy::Deployment> deployment);
    /// Focuses the list of export targets, or the file view if the list is hidden.
    void focusFirst();
    /// Asks for a folder and saves the export into it.
    void chooseFolder();
    /// Writes the files to `folder`, after waiting for the trial if it hasn't finished.
    void save(const QString& folder);
    bool isTried() const { return !m_export.outcomes.empty(); }

    /// Returns the view of the selected file.
    ReasonedText* text() const { return m_text; }
    ExportQuestions* questions() const { return m_questions; }
    PairList* files() const { return m_files; }

Q_SIGNALS:
    void backWanted();
    void themeWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeTopBar();
    QWidget* makeLeft();
    QWidget* makeFileHead();
    QFrame* makeStatusBar();
    /// Generates the files in memory from the current settings.
    void make();
    void showExport();
    void takeTried(const deploy::Export& tried);
    void showFile();
    void arrange();
    void applyTheme();

    deploy::Deployment m_deployment;
    deploy::Export m_export;
    QString m_wantedFolder; ///< saved to when the trial finishes

    QToolButton* m_back = nullptr;
    ElidedLabel* m_about = nullptr;
    QPushButton* m_save = nullptr;
    QToolButton* m_theme = nullptr;
    TabStrip* m_parts = nullptr; ///< a small window shows one section at a time
    QBoxLayout* m_row = nullptr;
    QWidget* m_left = nullptr;
    ExportQuestions* m_questions = nullptr;
    WrapLabel* m_fileCount = nullptr;
    PairList* m_files = nullptr;
    QWidget* m_fileBox = nullptr;
    ElidedLabel* m_fileName = nullptr;
    TabStrip* m_look = nullptr;
    ReasonedText* m_text = nullptr;
    ProofList* m_proofs = nullptr;
    ExportTrial* m_trial = nullptr;
    ElidedLabel* m_checked = nullptr;
    WrapLabel* m_notes = nullptr; ///< findings, omissions, changes and trial results
    QToolButton* m_open = nullptr; ///< opens the folder that was saved to
};

} // namespace halab::app
