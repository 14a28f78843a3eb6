#pragma once

#include <QDialog>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace halab::app {

class LabAccess;
class WrapLabel;

/// "New silence" on one Alertmanager. Proposes the silence of the exercise, or else one for an alert of the lab. Says
/// how many of the node's alerts it would silence, and what is wrong with the matchers.
class SilenceDialog : public QDialog {
    Q_OBJECT

public:
    SilenceDialog(LabAccess& controller, const QString& node, QWidget* parent = nullptr);

    /// Makes the dialog a short form inside its parent, with the default author and comment.
    void makeInline();

Q_SIGNALS:
    void created(const QString& id);

private:
    void create();
    void preview();
    void propose();
    QByteArray body() const;

    LabAccess& m_controller;
    QString m_node;
    QLineEdit* m_matchers = nullptr;
    QComboBox* m_span = nullptr;
    QLineEdit* m_author = nullptr;
    QLineEdit* m_comment = nullptr;
    WrapLabel* m_about = nullptr;
    WrapLabel* m_preview = nullptr;
    WrapLabel* m_error = nullptr;
    QPushButton* m_create = nullptr;
};

} // namespace halab::app
