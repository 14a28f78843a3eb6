#pragma once

#include <QWidget>

class QLineEdit;
class QTextEdit;

namespace halab::app {

/// All terms with their explanations, and a field that searches them.
class GlossaryView : public QWidget {
    Q_OBJECT

public:
    explicit GlossaryView(QWidget* parent = nullptr);
    /// Redirects letters and digits typed in `widget`, which must not accept text itself, to the search field.
    void redirectTypingFrom(QWidget& widget);
    QLineEdit* searchField() const { return m_searchField; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showMatches(const QString& query);

    QLineEdit* m_searchField = nullptr;
    QTextEdit* m_results = nullptr;
};

/// Opens the glossary in a non-modal window that can stay open beside the lab.
void showGlossary(QWidget* parent);

} // namespace halab::app
