#pragma once

#include <QComboBox>

namespace halab::app {

/// A themed combo box with a rounded popup list. It draws its own arrow, because the style sheet removes the default
/// one. Its size hints query the style for the width of the text field, since padding differs between styles.
class ComboBox : public QComboBox {
    Q_OBJECT

public:
    explicit ComboBox(QWidget* parent = nullptr);

    void showPopup() override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns `hint`, widened if necessary so that the text field is at least `textWidth` pixels wide.
    QSize widenToFitText(int textWidth, QSize hint) const;
    int minimumContentsWidth() const; ///< Returns minimumContentsLength(), converted from characters to pixels.
    int widestItemWidth() const;
};

} // namespace halab::app
