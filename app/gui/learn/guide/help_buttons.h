#pragma once

#include "exercise/guide_view.h"

#include <QFont>
#include <QWidget>

class QLabel;
class QPushButton;
class QToolButton;

namespace halab::app {

/// "Hint", "Try this step again" and "Solve it": at the foot of the step, or of the guide where the steps scroll.
class HelpButtons : public QWidget {
    Q_OBJECT

public:
    explicit HelpButtons(QWidget* parent = nullptr);

    void show(const lab::StepView& step, bool solving);
    /// They keep their places and widths, whatever there is to help with.
    void setSteady(bool isSteady);
    /// There is nothing to help with just now. What has the keyboard keeps it, and does nothing.
    void setWaiting(bool isWaiting);
    void focusSolve();
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintWanted(int index);
    void againWanted();
    void solveAsked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();
    void showPrice();
    int widthWithPrice();

    lab::StepView m_step;
    bool m_isSolving = false, m_isSteady = false, m_isWaiting = false;
    int m_pricedWidth = 0; ///< of the hint's button with a price, in m_pricedFont
    QFont m_pricedFont;
    QPushButton* m_hint = nullptr;
    QPushButton* m_again = nullptr;
    QLabel* m_price = nullptr;
    QToolButton* m_solve = nullptr;
};

} // namespace halab::app
