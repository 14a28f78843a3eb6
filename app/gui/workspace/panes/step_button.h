#pragma once

#include "exercise/snapshot.h"

#include <QDialog>
#include <QPointer>
#include <QPushButton>

#include <optional>

namespace halab::app {

class CardForm;
class LabAccess;
class RunPanes;

/// The button that performs a step's action (lab::CardButton). It sits in the footer of its node's card, or floats
/// beside a card that has no footer. It is hidden while the action is not possible, and while the node shows all its
/// actions.
class StepButton : public QPushButton {
    Q_OBJECT

public:
    StepButton(LabAccess& lab, RunPanes& run);

    /// Offers the action of the zero-based `step`, if that is the current one. `snapshot` may be nullptr.
    void showStep(const lab::SnapshotPtr& snapshot, int step);
    /// Returns the node of the step's action, or an empty string if the step has no button.
    QString node() const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    const lab::NodeView* nodeView() const;
    bool isOffered() const;
    void refresh();
    QRect findPlace() const;
    void perform();
    void openPage();
    void openSilenceForm();
    void openForm(QDialog* form);
    void expireOnlySilence();

    LabAccess& m_lab;
    RunPanes& m_run;
    lab::SnapshotPtr m_snapshot;
    std::optional<lab::CardButton> m_action;
    QPointer<CardForm> m_form;
};

} // namespace halab::app
