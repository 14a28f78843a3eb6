#pragma once

#include <QFrame>

class QDialog;

namespace halab::app {

class RunPanes;

/// Shows a short form beside a node's card, where it covers as few cards as possible. Deletes itself when the form is
/// finished or the picture is hidden.
class CardForm : public QFrame {
    Q_OBJECT

public:
    /// Takes ownership of `form`, which must not be a window, and gives it the focus.
    CardForm(RunPanes& run, QString node, QDialog* form);

    /// Deletes the form. If it has the focus, the picture gets it.
    void dismiss();

protected:
    bool event(QEvent* event) override;

private:
    void place();

    RunPanes& m_run;
    QString m_node;
};

} // namespace halab::app
