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

/// At the window's upper edge while one is in a class: the seat, and what the teacher says. After the program was
/// closed or has crashed it leads back to the seat. It never takes the keyboard.
class ClassStrip : public QFrame {
    Q_OBJECT

public:
    explicit ClassStrip(ClassSeat& seat, QWidget* parent = nullptr);

    QString message() const;

Q_SIGNALS:
    void nameWanted(); ///< to correct it
    void seatWanted(); ///< another one, with another name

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
    std::string m_about; ///< the exercise in which they came
    QString m_said; ///< the notice that a screen reader was told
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
