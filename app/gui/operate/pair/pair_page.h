#pragma once

// "Make it a pair": shows what `halab pair` would do to the opened files, and applies or saves the patch.

#include "gui/operate/cluster/own_files.h"

#include <QTimer>
#include <QWidget>

#include <atomic>
#include <memory>

class QBoxLayout;
class QCheckBox;
class QLineEdit;
class QRadioButton;

namespace halab::lab {
struct ClusterDesign;
}

namespace halab::app {

class AnnotatedFileView;
class ElidedLabel;
class PairPicture;
class PatchButtons;
class WrapLabel;

class PairPage : public QWidget {
    Q_OBJECT
public:
    explicit PairPage(QWidget* parent);
    ~PairPage() override;

    /// `current` is `opened` with the repairs that the user has chosen. The patch waits for setDesign().
    void showFiles(std::shared_ptr<OwnFiles> opened, std::shared_ptr<OwnFiles> current);
    /// Sets the cluster as the user has edited it in the window. The patch has these edits, or names those it lacks.
    void setDesign(const lab::ClusterDesign& design);

Q_SIGNALS:
    void backRequested();
    void themeToggleRequested();
    void filesChanged(); ///< The patch was applied to the files on disk.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Outcome;

    QWidget* makeTopBar();
    QWidget* makeForm(QWidget* parent);
    void scheduleUpdate();
    void startUpdate();
    void showOutcome(const Outcome& outcome);
    void showStatus(const QString& text, const char* role);

    std::shared_ptr<OwnFiles> m_opened, m_current;
    std::shared_ptr<const lab::ClusterDesign> m_design;
    std::shared_ptr<std::atomic<bool>> m_isWanted = std::make_shared<std::atomic<bool>>(); ///< false cancels the work.
    bool m_savesSteps = false; ///< True if the shown patch has the file with the steps of the rollout.
    QTimer m_updateTimer;
    QBoxLayout *m_body = nullptr, *m_side = nullptr;
    ElidedLabel* m_subtitle = nullptr;
    PatchButtons* m_buttons = nullptr;
    QWidget *m_form = nullptr, *m_machines = nullptr, *m_summary = nullptr;
    QRadioButton *m_sameMachine = nullptr, *m_secondMachine = nullptr;
    QCheckBox* m_onlyAlertmanager = nullptr;
    QLineEdit *m_firstAddress = nullptr, *m_secondAddress = nullptr, *m_heartbeat = nullptr;
    WrapLabel *m_status = nullptr, *m_omissions = nullptr, *m_fileList = nullptr;
    PairPicture* m_picture;
    AnnotatedFileView* m_diff;
};

} // namespace halab::app
