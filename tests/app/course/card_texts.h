#pragma once

// Reads the card at the end of a lab.

#include <QLabel>
#include <QRegularExpression>

namespace halab::test {

/// Returns the texts of the card's labels. With a `name`, returns only those of these labels, without their delays.
inline QStringList takeawayTextsOf(const QWidget& card, const QString& name = {})
{
    QStringList out;
    for (const auto* label : card.findChildren<QLabel*>(name))
        out << (name.isEmpty() ? label->text() : label->text().remove(QRegularExpression(", .* after the alert")));
    return out;
}

} // namespace halab::test
