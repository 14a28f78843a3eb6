#pragma once

// Export…: what a lab becomes for real servers, before a file is written. The lab waits meanwhile.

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

    /// False: the lab could not be read, and it has been said.
    bool begin(const QString& title, Result<deploy::Deployment> deployment);
    /// Puts the keyboard where one would begin.
    void focusFirst();
    /// Asks for a folder, and writes into it.
    void chooseFolder();
    /// As soon as the export has been tried.
    void save(const QString& folder);
    bool isTried() const { return !m_export.outcomes.empty(); }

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
    /// Writes the files anew, in memory.
    void make();
    void showExport();
    void takeTried(const deploy::Export& tried);
    void showFile();
    void arrange();
    void applyTheme();

    deploy::Deployment m_deployment;
    deploy::Export m_export;
    QString m_wantedFolder; ///< that waits for the trial

    QToolButton* m_back = nullptr;
    ElidedLabel* m_about = nullptr;
    QPushButton* m_save = nullptr;
    QToolButton* m_theme = nullptr;
    TabStrip* m_parts = nullptr; ///< in a small window: one part at a time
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
    WrapLabel* m_notes = nullptr; ///< all that was found, and what was left out
    QToolButton* m_open = nullptr; ///< the folder that was written
};

} // namespace halab::app
