#pragma once

#include "exercise/guide_view.h"

#include <QFont>
#include <QWidget>

class QLabel;
class QPushButton;
class QToolButton;

namespace halab::app {

/// The "Hint", "Try this step again" and "Solve it" buttons, shown in a step's card or in the guide's footer.
class HelpButtons : public QWidget {
    Q_OBJECT

public:
    explicit HelpButtons(QWidget* parent = nullptr);

    void show(const lab::StepView& step, bool solving);
    /// Keeps the positions and widths of the buttons constant, regardless of the available hints.
    void setSteady(bool isSteady);
    /// Disables the buttons temporarily. A focused button stays enabled to keep the focus, but ignores clicks.
    void setWaiting(bool isWaiting);
    void focusSolve();
    /// Returns the first visible and enabled button, or nullptr.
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
    int m_pricedWidth = 0; ///< result of hintWidthWithCost() for m_cachedHintFont
    QFont m_pricedFont;
    QPushButton* m_hint = nullptr;
    QPushButton* m_again = nullptr;
    QLabel* m_price = nullptr;
    QToolButton* m_solve = nullptr;
};

} // namespace halab::app
