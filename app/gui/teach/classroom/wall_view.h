#pragma once

// What the class sees on the projector while it works: how to join, the exercise, the clock. No names, no points, no
// answers.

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

    /// On the projector, if there is one beside the screen of `window`; else over that window.
    void open(const QWidget& window);

Q_SIGNALS:
    void themeWanted();
    void closed(); ///< by its user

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
    double m_share = 0; ///< of the exercise's time
};

} // namespace halab::app
