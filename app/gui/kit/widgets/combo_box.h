#pragma once

#include <QComboBox>

namespace halab::app {

/// A combo box of the theme: the style sheet takes the arrow away, this draws it, and gives the list round corners. Its
/// size hints ask the style how much room is left for the text: styles differ in what they take off it.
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
    QSize withRoomFor(int textWidth, QSize hint) const;
    int fewestLetters() const; ///< the width of minimumContentsLength()
    int longestText() const;
};

} // namespace halab::app
