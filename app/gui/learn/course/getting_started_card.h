#pragma once

#include <QFrame>

class QBoxLayout;
class QLabel;

namespace halab::app {

class WrapLabel;

/// A card that introduces the program to users who haven't done an exercise yet.
class GettingStartedCard : public QFrame {
    Q_OBJECT

public:
    explicit GettingStartedCard(QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();

    QBoxLayout* m_stepsLayout;
    QList<WrapLabel*> m_headings;
    QLabel* m_networkModeBadge;
};

} // namespace halab::app
