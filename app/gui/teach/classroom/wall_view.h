#pragma once

// The projector window that the class sees while it works: how to join, the exercise and the clock. It shows no names,
// points or answers.

#include <QWidget>

class QLabel;
class QFrame;

namespace halab::app {

class ClassDesk;
class ElidedLabel;
class WrapLabel;

class WallView : public QWidget {
    Q_OBJECT

public:
    explicit WallView(ClassDesk& desk, QWidget* parent = nullptr);

    /// Shows the view on a screen other than that of `window` if there is one, and otherwise on top of `window`.
    void open(const QWidget& window);

Q_SIGNALS:
    void themeWanted();
    void closed(); ///< Emitted when the user closes the view.

protected:
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QFrame* makeInvitation();
    void refresh();
    void arrange();

    ClassDesk& m_desk;
    ElidedLabel* m_course;
    QLabel* m_clock;
    QLabel* m_lead;
    WrapLabel* m_title;
    QLabel* m_until;
    ElidedLabel* m_next;
    QFrame* m_card = nullptr;
    QLabel* m_join = nullptr;
    QLabel* m_address = nullptr;
    WrapLabel* m_how = nullptr;
    QLabel* m_code = nullptr;
    QLabel* m_count = nullptr;
    double m_share = 0; ///< Elapsed part of the current item's planned time, from 0 to 1.
};

} // namespace halab::app
