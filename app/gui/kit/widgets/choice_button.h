#pragma once

#include <QRadioButton>

namespace halab::app {

/// A radio button whose text breaks into lines. Where several may be chosen its mark is a box.
class ChoiceButton : public QRadioButton {
    Q_OBJECT

public:
    enum class Mark { None, Right, Wrong };

    explicit ChoiceButton(const QString& text, QWidget* parent = nullptr);
    /// What has become of it, once it was chosen.
    void setMark(Mark mark);
    bool isGraded() const { return m_mark != Mark::None; }
    void setIsOneOfSeveral(bool isOne);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool hitButton(const QPoint& position) const override { return rect().contains(position); }

private:
    QRect textRect(int width) const;

    Mark m_mark = Mark::None;
    bool m_isOneOfSeveral = false;
};

} // namespace halab::app
