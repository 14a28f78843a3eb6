#pragma once

#include <QFrame>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// "Open your own files": a field to drop them on, buttons for who would rather choose, and what is promised.
class OpenCard : public QFrame {
    Q_OBJECT

public:
    explicit OpenCard(QWidget* parent = nullptr);

    /// What would be opened if somebody dropped it now; empty: nobody drags anything.
    void offer(const QString& what);
    /// Why something could not be opened, in the parser's words; empty: nothing to say.
    void complain(const QString& title, const QString& why);
    QString complaint() const;
    QPushButton* filesButton() const { return m_files; }

Q_SIGNALS:
    void filesWanted();
    void folderWanted();

private:
    QWidget* makeField();
    QWidget* makePromises();
    void dress();

    QFrame* m_field = nullptr;
    QLabel* m_title = nullptr;
    QLabel* m_picture = nullptr;
    WrapLabel* m_invitation = nullptr;
    WrapLabel* m_names = nullptr;
    QFrame* m_complaint = nullptr;
    WrapLabel* m_complaintTitle = nullptr;
    WrapLabel* m_why = nullptr;
    QPushButton* m_files = nullptr;
    QPushButton* m_folder = nullptr;
    QList<QLabel*> m_ticks;
    bool m_isOffered = false;
};

} // namespace halab::app
