#pragma once

// The ready-made rules that the form of a new rule offers. They read the metrics of node_exporter.

#include "base/i18n.h"

#include <array>

namespace halab::lab {

struct HostRule {
    const char* name; ///< Journals store it, so it must not change.
    const char* label; ///< Marked for translation.
    const char *expression, *holdDuration, *summary;
    bool isUrgent = false;
};

inline constexpr auto hostRules = std::to_array<HostRule>({
    {"DiskAlmostFull", I18n::trNoop("Disk: less than 10 % free"),
        R"(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs"} / node_filesystem_size_bytes < 0.1)"
        " unless node_filesystem_readonly == 1",
        "15m", "{{ $labels.mountpoint }} has {{ $value | humanizePercentage }} of its space left."},
    {"DiskFullSoon", I18n::trNoop("Disk: full within 4 hours"),
        R"(predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs"}[1h], 4 * 3600) < 0)"
        " and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.25",
        "15m", "At the rate of the last hour, {{ $labels.mountpoint }} is full within 4 hours.", true},
    {"MemoryLow", I18n::trNoop("Memory: less than 10 % available"),
        "node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes < 0.1", "15m",
        "Only {{ $value | humanizePercentage }} of the memory is available."},
    {"ClockNotSynchronized", I18n::trNoop("Clock: not synchronized"),
        "node_timex_sync_status == 0 or abs(node_timex_offset_seconds) > 0.5", "15m",
        "The clock follows no time server, or is more than half a second off."},
});

} // namespace halab::lab
