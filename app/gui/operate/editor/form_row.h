#pragma once

#include "cluster/design/forms/design_form.h"

#include <QWidget>

#include <set>

class QLabel;

namespace halab::app {

class WrapLabel;

/// Gives a text box a fixed height. The theme's style sheet would override QWidget::setFixedHeight().
void setTextBoxHeight(QWidget& box, int heightEm);

/// One field of a SettingsForm: its label, its input, and below them a hint or the reason why the value is wrong.
class FormRow : public QWidget {
    Q_OBJECT
public:
    FormRow(const lab::FormField& field, QWidget* parent);

    const std::string& key() const { return m_key; }
    /// Shows `field`, which has this row's key. The input keeps its text while `keepsText` is true.
    void showField(const lab::FormField& field, bool showsProblem, bool keepsText);

Q_SIGNALS:
    void edited(const std::string& value);
    void submitted(); ///< Emitted on Enter in an input of one line.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void showTicks(const lab::FormField& field);

    std::string m_key;
    std::set<std::string> m_ticked; ///< May have values that are not among the choices.
    std::vector<lab::FormField::Choice> m_choices;
    QLabel* m_label;
    QWidget* m_input = nullptr;
    WrapLabel* m_note;
};

} // namespace halab::app
