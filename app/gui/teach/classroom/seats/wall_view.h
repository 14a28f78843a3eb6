#pragma once

// The projector window that the class sees while it works: how to join, the exercise and the clock. It shows no names,
// points or answers.

#include <QWidget>

class QLabel;
class QFrame;

namespace halab::app {

class ClassHost;
class ElidedLabel;
class QrCodeView;
class WrapLabel;

class WallView : public QWidget {
    Q_OBJECT

public:
    explicit WallView(ClassHost& classHost, QWidget* parent = nullptr);

    /// Shows the view full screen. Prefers a second screen, so that `window` stays visible. With only one screen, the
    /// view covers `window`.
    void open(const QWidget& window);

Q_SIGNALS:
    void themeToggleRequested();
    void closed(); ///< Emitted when the user closes the view.

protected:
    void closeEvent(QCloseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QFrame* makeInvitation();
    void refresh();
    void updateLayout();

    ClassHost& m_classHost;
    ElidedLabel* m_course;
    QLabel* m_clock;
    QLabel* m_titleCaption;
    WrapLabel* m_title;
    QLabel* m_endTimeLabel;
    ElidedLabel* m_nextItemLabel;
    QFrame* m_invitationCard = nullptr;
    QrCodeView* m_qrCode = nullptr;
    QLabel* m_joinHeading = nullptr;
    QLabel* m_address = nullptr;
    WrapLabel* m_joinInstructions = nullptr;
    QLabel* m_joinCode = nullptr;
    QLabel* m_studentCountLabel = nullptr;
    /// How much of the time planned for the class's current exercise or break has elapsed, from 0 to 1.
    double m_elapsedFraction = 0;
};

} // namespace halab::app
