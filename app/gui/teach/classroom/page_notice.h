#pragma once

#include <QFrame>

namespace halab::app {

class WrapLabel;

/// Tells the teacher that browsers cannot join and why, and lets her name the folder of the page. Hidden where all is
/// well.
class PageNotice : public QFrame {
    Q_OBJECT

public:
    explicit PageNotice(QWidget* parent = nullptr);

    void refresh();
    /// Keeps the folder if it has the whole page, and else says what it lacks.
    void name(const QString& folder);

Q_SIGNALS:
    void named();

private:
    void say(const QString& why);

    WrapLabel* m_text;
};

} // namespace halab::app
