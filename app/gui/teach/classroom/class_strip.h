#pragma once

#include <QFrame>
#include <QStringList>

#include <string>

class QGridLayout;
class QPushButton;

namespace halab::app {

class ClassSeat;
class ElidedLabel;
class WrapLabel;

/// The student's status bar at the top of the window, with the seat and the teacher's messages. After a restart or
/// crash it offers to rejoin the class. It never takes the focus.
class ClassStrip : public QFrame {
    Q_OBJECT

public:
    explicit ClassStrip(ClassSeat& seat, QWidget* parent = nullptr);

    /// Returns the teacher's messages that are shown, or an empty string.
    QString message() const;

Q_SIGNALS:
    void nameWanted();
    void seatWanted(); ///< The student wants to join under another name, with another seat.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeCard();
    void refresh();
    void fit();
    void forgetMessages();
    void tell(const QString& text);

    ClassSeat& m_seat;
    QStringList m_unread;
    std::string m_about; ///< The exercise to which the unread messages refer.
    QString m_said; ///< The notice last announced to screen readers.
    QGridLayout* m_grid;
    ElidedLabel* m_state;
    WrapLabel* m_notice;
    QPushButton* m_open;
    QPushButton* m_other;
    QPushButton* m_name;
    QPushButton* m_return;
    QPushButton* m_leave;
    QFrame* m_card = nullptr;
    WrapLabel* m_message = nullptr;
};

} // namespace halab::app
